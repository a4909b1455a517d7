import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listSecrets } from '@/app/_server/owners/secrets'

export const GET = handle(routes.listSecrets, listSecrets)
