import { expect, test } from 'vitest'
import { logSearchModeOf, searchingLogs } from './chain-reads'

test('each log search has the mode that is current when it is sent, and no other request has one', async () => {
  const modes = ['first', 'longest', 'all', 'unknown']
  const http = searchingLogs({ request: async (request) => logSearchModeOf(request) }, () => modes.shift())
  const sent = await Promise.all([...modes].map(() => http.request({ headers: {} })))
  expect([...sent, logSearchModeOf({ headers: {} })]).toEqual(['first', 'longest', 'all', undefined, undefined])
})
