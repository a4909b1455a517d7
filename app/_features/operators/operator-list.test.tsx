import type { ComponentProps } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, test } from 'vitest'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { sampleOperator } from './operator.fixture'
import { OperatorList } from './operator-list'

const render = (props: ComponentProps<typeof OperatorList>) =>
  renderToStaticMarkup(
    <TooltipProvider>
      <OperatorList {...props} />
    </TooltipProvider>,
  )

const online = sampleOperator()
const operators = [
  online,
  sampleOperator({ name: 'Bonded', address: `0x${'b2'.repeat(20)}`, source: 'pool', isOnline: false }),
  sampleOperator({ name: 'Newcomer', address: `0x${'c3'.repeat(20)}`, isOnline: false, seenMs: null, about: null }),
]

test('each row has the operator’s status, last poll, source and self-reported version, and links to its page', () => {
  const [head, ...rows] = render({ operators, onRemove: undefined }).split('</tr>')
  expect(head).toMatch(/1 of 3 online.*Version.*, self-reported/)
  expect(rows[0]).toContain(`href="/operators/${online.address}"`)
  expect(rows[0]).toMatch(/Alpine Nodes.*Online.*2027-01-31 12:00:00 UTC.*Added by an admin.*1\.4\.0/)
  expect(rows[1]).toMatch(/Bonded.*Offline.*Open pool/)
  expect(rows[2]).toMatch(/Newcomer.*Never connected.*Never.*–/)
})

test('a node that is behind the installation is marked', () => {
  const marked = [sampleOperator({ isBehind: false }), sampleOperator({ address: `0x${'b2'.repeat(20)}`, isBehind: true })]
  const [, ...rows] = render({ operators: marked, onRemove: undefined }).split('</tr>')
  expect(rows.slice(0, 2).map((row) => row.includes('Older version'))).toEqual([false, true])
})

test('only admins can remove operators, and only those that were added', () => {
  const removable = (html: string) => [...html.matchAll(/aria-label="Remove (.+?)"/g)].map(([, name]) => name)
  expect(removable(render({ operators, onRemove: () => {} }))).toEqual(['Alpine Nodes', 'Newcomer'])
  expect(removable(render({ operators, onRemove: undefined }))).toEqual([])
})

test('without operators it says who runs deployments meanwhile', () => {
  const html = render({ operators: [], onRemove: undefined })
  expect(html).toMatch(/No operators yet.*simulated workers run every deployment/)
  expect(html).not.toContain('<table')
})
