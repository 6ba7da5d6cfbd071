import { onBox, withholdShortcuts } from '../../lib/box';
import { mountPage } from '../../lib/mount';
import '../../styles/base.css';
import '../../styles/kiosk.css';
import Kiosk from './Kiosk.svelte';

mountPage(Kiosk);
if (onBox) withholdShortcuts();
