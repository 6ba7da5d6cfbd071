import { mountPage } from '../../parts/mount';
import '../../styles/base.css';
import Start from './Start.svelte';

mountPage(Start);
