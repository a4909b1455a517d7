'use client'
import { lazyComponent } from '../_ui/lazy-component'

/** The deploy sheet, loaded on demand because it imports every brick. */
export const DeploySheet = lazyComponent(() => import('../_deploy/deploy-sheet').then(({ DeploySheet }) => DeploySheet), { rare: true })
