import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { Reasons } from './reasons-card'
import { adminTexts } from './texts'

const { none, incomplete } = adminTexts.reasons

test('the card warns of incomplete counts, and says that nothing failed only when everything is counted', () => {
  const render = (isCounted: boolean) => renderToStaticMarkup(<Reasons reasons={[]} isCounted={isCounted} />)
  expect(render(false)).toContain(incomplete)
  expect(render(false)).not.toContain(none)
  expect(render(true)).toContain(none)
  expect(render(true)).not.toContain(incomplete)
})
