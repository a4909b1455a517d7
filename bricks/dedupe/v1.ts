import { dedupeAt } from './definition'

/** Version 1 compares text character by character. */
export default {
  ...dedupeAt(1),
  replaced: {
    differs: () =>
      'This version lets an address or hash pass again if its letter case differs; version 2 recognizes it, and keeps the values seen so far.',
  },
}
