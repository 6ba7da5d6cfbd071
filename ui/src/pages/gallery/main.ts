import { mountPage } from '../../parts/mount';
import '../../styles/base.css';
import Gallery from './Gallery.svelte';

mountPage(Gallery);
