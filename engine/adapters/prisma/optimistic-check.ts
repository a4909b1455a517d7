import type { DeploymentRecord } from '../../world/deployment-store'
import { Prisma } from './client'

/** That a row of `deployment` still is what a change was worked out from. Its stake changes only with its version. */
export const deploymentUnchanged = ({ status, version, operatorStop }: DeploymentRecord): Prisma.Sql =>
  Prisma.sql`(status = ${status} and version = ${version} and coalesce(operator_stop, 'null') @> ${JSON.stringify(operatorStop)}::jsonb)`
