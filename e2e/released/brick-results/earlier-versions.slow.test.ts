import { test } from 'vitest'
import { bricks } from '../../../bricks'
import { expectRecordedResults, versions } from './compare-results.fixture'

// brick-results.test.ts checks the newest version of each brick.
test.each(versions.filter(([, brick]) => !bricks.includes(brick)))('%s gives its recorded results', expectRecordedResults)
