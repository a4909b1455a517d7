import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { pauseDeployment } from '@/app/_server/deployments/acts'

export const POST = handle(routes.pauseDeployment, pauseDeployment)
