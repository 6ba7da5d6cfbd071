import { mountPage } from '../../parts/mount';
import '../../styles/base.css';
import '../../styles/door.css';
import Enrol from './Enrol.svelte';

mountPage(Enrol);
