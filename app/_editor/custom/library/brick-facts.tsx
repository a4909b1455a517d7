'use client'
import type { ReactNode } from 'react'
import { formatSetting } from '@/app/_format/format-setting'
import { formatParameter } from '@/app/_graph/custom-bricks'
import { BrickIcon } from '@/app/_graph/marks/brick-icon'
import { TypeGlyph } from '@/app/_graph/marks/type-glyph'
import { truncate } from '@/bricks/kit'
import { type BrickDefinition, expandGraph, findBrick, type Graph, instancesAround } from '@/engine/core'
import { ReachList } from '../../share/reach/reach-list'
import { reachTexts } from '../../share/reach/texts'
import { formatTypeName } from '../../show/type-name'
import { builtIns } from './built-ins'
import { brickFactsTexts as texts } from './texts'

/**
 * Summarises a custom brick before it is added: its help, the external resources that it accesses, its ports and settings, and the bricks
 * inside.
 */
export function BrickFacts({ file, definition }: { file: Graph; definition: BrickDefinition }) {
  const expansion = expandGraph(file)
  const inside = expansion.instances.size > 0 ? expansion.graph.nodes : definition.nodes
  return (
    <div className="wrap-anywhere flex flex-col gap-4 text-xs">
      {definition.help !== '' && (
        <Part title={texts.help}>
          <p className="text-ink-2 text-sm">{definition.help}</p>
        </Part>
      )}
      <Part title={reachTexts.title}>
        <ReachList graph={file} />
      </Part>
      <div className="grid gap-4 sm:grid-cols-2">
        {(['inputs', 'outputs'] as const).map((side) => (
          <Part key={side} title={texts[side]}>
            <List>
              {definition[side].map(({ name, label, type }) => (
                <li key={name} className="flex items-baseline gap-2">
                  <TypeGlyph type={type} size={11} className="shrink-0" />
                  {label || name}
                  <span className="text-ink-3">{truncate(formatTypeName(type), 80)}</span>
                </li>
              ))}
            </List>
          </Part>
        ))}
      </div>
      <Part title={texts.settings}>
        <List>
          {definition.parameters.map((parameter) => {
            const value = truncate(formatParameter(parameter, parameter.default), 200)
            return (
              <li key={parameter.name}>
                {parameter.label || parameter.name}
                {value !== '' && <span className="text-ink-2">{` · ${value}`}</span>}
                {parameter.help && <span className="block text-ink-3">{parameter.help}</span>}
              </li>
            )
          })}
        </List>
      </Part>
      <Part title={texts.inside}>
        <List>
          {inside.map((node) => {
            const brick = findBrick(builtIns, node.brick, node.version)
            const nested = instancesAround(expansion, node.id).slice(1)
            const notes = [node.id, ...nested.map((instance) => texts.within(instance.definition.name)), node.disabled && texts.disabled]
            return (
              <li key={node.id}>
                <details>
                  <summary className="cursor-pointer rounded-2 py-0.5 hover:bg-hover">
                    <span className="mr-2 inline-block align-middle text-ink-3">
                      <BrickIcon name={brick?.icon} />
                    </span>
                    {brick?.title ?? node.brick}
                    <span className="text-ink-3">{` · ${notes.filter(Boolean).join(' · ')}`}</span>
                  </summary>
                  <dl className="figures my-1 rounded-2 border border-line p-2">
                    {Object.entries(node.config).map(([key, value]) => (
                      <div key={key} className="flex gap-2">
                        <dt className="shrink-0 text-ink-3">{truncate(key, 30)}</dt>
                        <dd className="min-w-0 whitespace-pre-wrap">{formatSetting(value, { path: [key], multiline: true })}</dd>
                      </div>
                    ))}
                    {Object.keys(node.config).length === 0 && (
                      <div>
                        <dt className="sr-only">{texts.settings}</dt>
                        <dd className="text-ink-3">{texts.defaults}</dd>
                      </div>
                    )}
                  </dl>
                </details>
              </li>
            )
          })}
        </List>
      </Part>
    </div>
  )
}

function Part({ title, children }: { title: string; children: ReactNode }) {
  return (
    <section aria-label={title} className="min-w-0">
      <h2 className="mb-1.5 font-strong text-sm">{title}</h2>
      {children}
    </section>
  )
}

function List({ children }: { children: readonly ReactNode[] }) {
  return children.length > 0 ? <ul className="flex flex-col gap-1">{children}</ul> : <p className="text-ink-3">{texts.none}</p>
}
