import { mountPage } from '../../lib/browser/mount';
import '../../styles/base.css';
import Dispatch from './Dispatch.svelte';

mountPage(Dispatch);
