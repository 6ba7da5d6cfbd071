import { mountPage } from '../../lib/browser/mount';
import '../../styles/base.css';
import Gallery from './Gallery.svelte';

mountPage(Gallery);
