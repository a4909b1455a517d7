import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { makeSignInLink } from '@/app/_server/team/members'

export const POST = handle(routes.makeSignInLink, makeSignInLink)
