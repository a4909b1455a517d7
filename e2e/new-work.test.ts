import { readdirSync, readFileSync } from 'node:fs'
import { expect, test } from 'vitest'
import { bricks } from '@/bricks'
import { graphSchema } from '@/engine/core'
import { brickName } from '@/engine/sdk/brick-name'

const versions = new Map(bricks.map(({ id, version }) => [id, version]))
const sdkVersions = new Map(bricks.map(({ id, version }) => [brickName(id), version]))

/** Reads the files below `folders` whose paths match `pattern`. */
const read = (folders: string[], pattern: RegExp) =>
  folders
    .flatMap((folder) => readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => `${folder}/${name}`))
    .filter((file) => pattern.test(file) && !/\.(test|fixture|gen)\./.test(file))
    .map((file) => [file, readFileSync(file, 'utf8')] as const)

test('templates, shipped custom bricks and the bricks’ examples name today’s versions', () => {
  const outdated = read(['public/templates', 'public/custom-bricks', 'bricks'], /^public.*\.json$|example\.json$/).flatMap(
    ([file, text]) => {
      const { nodes, meta } = graphSchema.parse(JSON.parse(text))
      return [...nodes, ...(meta.definitions ?? []).flatMap((definition) => definition.nodes)]
        .filter(({ brick, version }) => version < (versions.get(brick) ?? 0))
        .map(({ brick, version }) => `${file}: ${brick}@${version}`)
    },
  )
  expect(outdated).toEqual([])
})

test('`phat init`, the manual and the SDK’s examples name today’s versions', () => {
  const files = read(['engine/cli/project', 'engine/sdk', 'docs', 'bricks'], /^engine.*\.ts$|\.md$/)
  const calls = files.flatMap(([file, text]) =>
    [...text.matchAll(/bricks\.(\w+)\.v(\d+)\(/g)].map(([, name = '', version]) => ({ file, name, version })),
  )
  expect(calls.length).toBeGreaterThan(10)
  expect(calls.filter(({ name, version }) => Number(version) !== sdkVersions.get(name))).toEqual([])
})

test('importers, recipes and fixes that add a brick with a fixed version name today’s', () => {
  const files = read(['app/_editor', 'engine/analysis', 'engine/cli', 'engine/importers', 'engine/workflow'], /\.tsx?$/)
  const nodes = files.flatMap(([file, text]) =>
    [...text.matchAll(/brick: '([a-z-]+)', version: (\d+)/g)].map(([, id = '', version]) => ({ file, id, version })),
  )
  expect(nodes.length).toBeGreaterThan(0)
  expect(nodes.filter(({ id, version }) => Number(version) !== versions.get(id))).toEqual([])
})
