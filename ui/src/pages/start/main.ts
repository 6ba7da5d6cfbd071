import { mountPage } from '../../lib/browser/mount';
import '../../styles/base.css';
import Start from './Start.svelte';

mountPage(Start);
