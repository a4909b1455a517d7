import { vi } from 'vitest'
import * as databaseModule from '../database'
import * as installationModule from '../installation'

/** Replaces the database, until the end of the test, with the few tables that the test needs. */
export const stubDatabase = (tables: object) => vi.spyOn(databaseModule, 'database').mockImplementation(vi.fn().mockReturnValue(tables))

/** Replaces the installation, until the end of the test, with the few use cases that the test needs. */
export const stubInstallation = (useCases: object) =>
  vi.spyOn(installationModule, 'installation').mockImplementation(vi.fn().mockReturnValue(useCases))
