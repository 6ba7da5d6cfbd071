import { mountPage } from '../../lib/browser/mount';
import '../../styles/base.css';
import '../../styles/door.css';
import './admin.css';
import Admin from './Admin.svelte';

mountPage(Admin);
