import { mountPage } from '../../lib/browser/mount';
import '../../styles/base.css';
import Codes from './Codes.svelte';

mountPage(Codes);
