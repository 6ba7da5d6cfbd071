import { mountPage } from '../../parts/mount';
import '../../styles/base.css';
import Codes from './Codes.svelte';

mountPage(Codes);
