import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { runDeployment } from '@/app/_server/deployments/acts'

export const POST = handle(routes.runDeployment, runDeployment)
