/** The types that JSON select can give a confirmed text, with their wire types. */
export const TEXT_TYPES = { address: 'address(evm)', bytes32: 'bytes(32)', time: 'time' } as const

/** One of the keys of {@link TEXT_TYPES}. */
export type TextType = keyof typeof TEXT_TYPES
