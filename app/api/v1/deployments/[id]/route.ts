import { routes } from '@/app/_schemas'
import { getDeployment } from '@/app/_server/deployments/deployments'
import { handle } from '@/app/_server/routing/handle'

export const GET = handle(routes.getDeployment, getDeployment)
