import { expect, it } from 'vitest'
import { runBrick } from '../kit/run-brick.fixture'
import textTemplate from '.'

const given = { config: { template: '{{days}} {{days:json}}', inputs: { days: 'list<time>' } }, inputs: { days: [0] } }

it('writes the times in a list as dates, unless the format is json', async () => {
  expect((await runBrick(textTemplate, given)).outputs.value).toBe('["1970-01-01T00:00:00.000Z"] [0]')
})
