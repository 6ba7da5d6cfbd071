import { mountPage } from '../../parts/mount';
import '../../styles/base.css';
import '../../styles/door.css';
import './admin.css';
import Admin from './Admin.svelte';

mountPage(Admin);
