import { mountPage } from '../../lib/browser/mount';
import '../../styles/base.css';
import '../../styles/door.css';
import Enrol from './Enrol.svelte';

mountPage(Enrol);
