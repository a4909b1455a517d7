import { routes } from '@/app/_schemas'
import { handle } from '@/app/_server/routing/handle'
import { makeSignInLink } from '@/app/_server/team/members'

export const POST = handle(routes.makeSignInLink, makeSignInLink)
