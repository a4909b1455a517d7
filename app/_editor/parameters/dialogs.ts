import { lazyComponent } from '../../_ui/lazy-component'

export const MakeDialog = lazyComponent(() => import('./make-dialog').then((module) => module.MakeDialog), { rare: true })
export const EditDialog = lazyComponent(() => import('./edit-dialog').then((module) => module.EditDialog), { rare: true })
