import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { makeChallenge } from '@/app/_server/team/wallet-proof'

export const POST = handle(routes.makeChallenge, makeChallenge)
