import { expect, test, vi } from 'vitest'
import * as queries from '@/app/_client/use-query'
import * as session from '@/app/_client/use-session'
import { useAlertFacts } from './use-facts'

const [general, special] = [{ deployment: null }, { deployment: 'other' }]

test.each([
  ['the owner’s default channel', 'owner', [special, general], general],
  ['no channel of another deployment', 'owner', [special], null],
  ['no channel of another owner', 'stranger', [general], undefined],
])('Go live counts %s', (_, owner, places, channel) => {
  vi.spyOn(session, 'useHasRole').mockReturnValue(false)
  vi.spyOn(queries, 'useQuery').mockReturnValue({ state: 'ready', data: { owner, places } })
  expect(useAlertFacts('owner')).toEqual({ channel, safeguards: null })
})
