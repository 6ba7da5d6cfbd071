import { mountPage } from '../../parts/mount';
import '../../styles/base.css';
import Report from './Report.svelte';

mountPage(Report);
