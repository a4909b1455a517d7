import type { Migrate } from '../kit'

/** Version 1 had a default pattern. Up to version 2, a match could be a part of a number, such as 3 of 3,482.24, which is now refused. */
export const migrate: Migrate = ({ version, settings }) => ({
  verdict: 'same',
  settings: version === 1 ? { ...settings, pattern: settings.pattern ?? '[0-9]+(?:\\.[0-9]+)?' } : settings,
})
