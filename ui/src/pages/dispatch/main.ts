import { mountPage } from '../../parts/mount';
import '../../styles/base.css';
import Dispatch from './Dispatch.svelte';

mountPage(Dispatch);
