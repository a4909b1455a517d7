import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { makeDeviceLink } from '@/app/_server/team/account'

export const POST = handle(routes.makeDeviceLink, makeDeviceLink)
