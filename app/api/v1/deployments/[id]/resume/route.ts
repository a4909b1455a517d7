import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { resumeDeployment } from '@/app/_server/deployments/acts'

export const POST = handle(routes.resumeDeployment, resumeDeployment)
