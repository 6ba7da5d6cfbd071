import { mountPage } from '../../parts/mount';
import '../../styles/base.css';
import Patrol from './Patrol.svelte';

mountPage(Patrol);
