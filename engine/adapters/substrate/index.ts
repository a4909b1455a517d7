export { createSubstrateChain } from './client'
export { toHttpUrl } from './http-url'
export { measureBlockTimeMs, type SubstrateSurvey, surveySubstrate } from './survey'
