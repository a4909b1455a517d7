'use client'
import { late } from '../_ui/lazy-component'

/** The deploy sheet, which brings every brick with it: it comes once somebody mends a deployment. */
export const DeploySheet = late(() => import('../_deploy/deploy-sheet').then(({ DeploySheet }) => DeploySheet), { rare: true })
