import { expect, test } from 'vitest'
import { answerApi, enterAs, mountHook } from '@/app/_client/browser.fixture'
import { useAlertFacts } from './use-facts'

const [general, special] = [{ deployment: null }, { deployment: 'other' }]

test.each([
  ['the owner’s default channel', 'owner', [special, general], general],
  ['no channel of another deployment', 'owner', [special], null],
  ['no channel of another owner', 'stranger', [general], undefined],
])('Go live counts %s', async (_, owner, places, channel) => {
  enterAs('editor')
  answerApi({ listNoticePlaces: { owner, places } })
  const facts = await mountHook(() => useAlertFacts('owner'))
  expect(facts.current).toEqual({ channel, safeguards: null })
})
