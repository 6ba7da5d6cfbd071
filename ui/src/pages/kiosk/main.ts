import { onBox, withholdShortcuts } from '../../lib/browser/box';
import { mountPage } from '../../parts/mount';
import '../../styles/base.css';
import '../../styles/kiosk.css';
import Kiosk from './Kiosk.svelte';

mountPage(Kiosk);
if (onBox) withholdShortcuts();
