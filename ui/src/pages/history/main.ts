import { mountPage } from '../../lib/browser/mount';
import '../../styles/base.css';
import './tables.css';
import History from './History.svelte';

mountPage(History);
