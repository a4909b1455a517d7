'use client'
import { lazyComponent } from '../_ui/lazy-component'

/** The deploy sheet, which brings every brick with it: it comes once somebody mends a deployment. */
export const DeploySheet = lazyComponent(() => import('../_deploy/deploy-sheet').then(({ DeploySheet }) => DeploySheet), { rare: true })
