import { routes } from '@/app/_schemas'
import { runDeployment } from '@/app/_server/deployments/acts'
import { handle } from '@/app/_server/routing/handle'

export const POST = handle(routes.runDeployment, runDeployment)
