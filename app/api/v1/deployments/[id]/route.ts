import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { getDeployment } from '@/app/_server/deployments/deployments'

export const GET = handle(routes.getDeployment, getDeployment)
