import { type EntryRef, type Excerpt, excerptOf } from './excerpt'
import { decodeMetadata } from './metadata'
import { readPublishedMetadata } from './published-metadata/read.fixture'

/** The published metadata of Polkadot Asset Hub. */
export const assetHub = decodeMetadata(readPublishedMetadata('asset-hub-polkadot'))

/** Returns the excerpt of an entry of {@link assetHub}. */
export const assetHubEntry = (kind: EntryRef['kind'], pallet: string, name: string): Excerpt => excerptOf(assetHub, { kind, pallet, name })
