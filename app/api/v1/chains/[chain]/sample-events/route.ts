import { handle } from '@/app/_server/routing/handle'
import { routes } from '@/app/_schemas'
import { emitSampleEvent } from '@/app/_server/chains/sample-events'

export const POST = handle(routes.emitSampleEvent, emitSampleEvent)
