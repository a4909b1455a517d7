import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { deleteSecret, putSecret } from '@/app/_server/owners/secrets'

export const PUT = handle(routes.putSecret, putSecret)
export const DELETE = handle(routes.deleteSecret, deleteSecret)
