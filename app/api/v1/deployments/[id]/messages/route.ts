import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { listMessages, sendTestMessage } from '@/app/_server/webhooks/messages'

export const GET = handle(routes.listMessages, listMessages)
export const POST = handle(routes.sendTestMessage, sendTestMessage)
