import { expect, it } from 'vitest'
import { bricks } from '../../../bricks'
import { catalogueOf } from '../../workflow/compile/resolve'
import { loadCatalogue, loadWholeCatalogue } from './load-catalogue'

it('loads the named bricks, and no others', async () => {
  expect([...(await loadCatalogue(['round', 'median', 'round'])).keys()].sort()).toEqual(['median@1', 'round@2'])
})

it('gives nothing for what no brick is called', async () => {
  expect((await loadCatalogue(['mediann', 'constructor', ''])).size).toBe(0)
})

it('loads all that there are', async () => {
  expect([...(await loadWholeCatalogue()).keys()]).toEqual([...catalogueOf(bricks).keys()])
})
