import { mountPage } from '../../lib/browser/mount';
import '../../styles/base.css';
import Report from './Report.svelte';

mountPage(Report);
