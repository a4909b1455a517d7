import * as Tooltip from 'radix-ui/tooltip'
import type { ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import type { Shell } from './commands/define-command'
import { ShellProvider } from './commands/use-run'
import { EmptyCanvas } from './empty/empty-canvas'
import { EditorProvider } from './state/context'
import { createEditorStore } from './state/store'
import { DryRunButton } from './top/dry-run-button'

const render = (children: ReactNode) =>
  renderToStaticMarkup(
    <Tooltip.Provider>
      <EditorProvider store={createEditorStore(bricks)}>
        <ShellProvider shell={{} as Shell}>{children}</ShellProvider>
      </EditorProvider>
    </Tooltip.Provider>,
  )
const controlsOf = (html: string) => [...html.matchAll(/<(button|a) .*?<\/\1>/g)].map(([tag]) => tag.replace(/<[^>]*>/g, ''))

it('offers a sentence, the guide, the templates and a first brick, with one primary button', () => {
  const html = render(<EmptyCanvas />)
  expect(controlsOf(html)).toEqual([
    'Draft',
    'Build step by step',
    'Start from a template',
    ...[/^HTTP fetch/, /^Price oracle/, /^EVM read/, /^Another brick/].map((title) => expect.stringMatching(title)),
    'Import…',
    'Take the tour',
  ])
  expect(html.match(/bg-accent-solid /g)).toHaveLength(1)
})

it('has one test control: the dry run, and a menu for the other tests', () => {
  const html = render(<DryRunButton />)
  expect(controlsOf(html)).toEqual([expect.stringMatching(/^Dry run/), ''])
  expect(html).toContain('aria-label="More tests"')
  expect(html).toContain('aria-haspopup="menu"')
})
