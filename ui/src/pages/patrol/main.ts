import { mountPage } from '../../lib/browser/mount';
import '../../styles/base.css';
import Patrol from './Patrol.svelte';

mountPage(Patrol);
