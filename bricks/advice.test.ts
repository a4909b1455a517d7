import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import * as z from 'zod'
import { bricks } from '.'
import type { Brick } from './kit'

const all: readonly Brick[] = bricks

/** The titles of a brick version’s settings, at any depth. */
const titlesOf = ({ config }: Brick): string[] =>
  [...JSON.stringify(z.toJSONSchema(config, { io: 'input' })).matchAll(/"title":"([^"]+)"/g)].map(([, title = '']) => title)

const titlesById = new Map(all.map((brick) => [brick.id, titlesOf(brick)]))

/** Advice names a setting in quotation marks, after a word that asks to change it. */
const ADVICE = /\b(?:set|raise|lower|reduce|narrow|change|correct|check|under|turn on|turn off) (?:its |the )?“([A-Z][^”$]*)”/gi

it('advice names only settings of its own brick, or of a brick that it mentions', () => {
  const files = readdirSync(import.meta.dirname, { recursive: true, encoding: 'utf8' }).filter((file) =>
    /(?<!\.test|\.fixture|\.gen)\.ts$/.test(file),
  )
  const advice = files.flatMap((file) =>
    readFileSync(path.join(import.meta.dirname, file), 'utf8')
      .split('\n')
      .filter((line) => !/^\s*(?:\/?\*|\/\/)/.test(line))
      .flatMap((line) => [...line.matchAll(ADVICE)].map(([, setting = '']) => ({ file, line, setting }))),
  )
  expect(advice.length).toBeGreaterThan(100)
  const unknown = advice.filter(({ file, line, setting }) => {
    const [folder] = file.split(path.sep)
    // The kit’s code is shared, so its advice may name a setting of any brick.
    const meant = all.filter(
      ({ id, title, kind }) => folder === 'kit' || id === folder || line.includes(title) || line.includes(`${kind}’s`),
    )
    return !meant.some(({ id }) => titlesById.get(id)?.includes(setting))
  })
  expect(unknown.map(({ file, setting }) => `${file}: ${setting}`)).toEqual([])
})

it.each(all.filter(({ kind }) => kind === 'agree'))('$id $version has its own advice for values that differ', (brick) => {
  const remedy = brick.agreement?.remedy
  expect(remedy).toBeTypeOf('string')
  const named = [...(remedy ?? '').matchAll(/“([^”]+)”/g)].map(([, setting]) => setting)
  expect(titlesOf(brick)).toEqual(expect.arrayContaining(named))
})
