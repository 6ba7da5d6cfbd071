import { mountPage } from '../../parts/mount';
import '../../styles/base.css';
import './tables.css';
import History from './History.svelte';

mountPage(History);
