import { routes } from '@/app/_schemas'
import { emitSampleEvent } from '@/app/_server/chains/sample-events'
import { handle } from '@/app/_server/routing/handle'

export const POST = handle(routes.emitSampleEvent, emitSampleEvent)
