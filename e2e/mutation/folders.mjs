const AGREE_BRICKS = ['median', 'mean-trimmed', 'identical', 'mode', 'union'].map((id) => `bricks/${id}`)

/** The folders that protect money, each with the other folders or files whose tests also run against its mutants. */
export const NEARBY_TESTS = {
  'bricks/kit/agree': AGREE_BRICKS,
  'engine/protocol/agree': [],
  'engine/protocol/attest': [],
  'engine/protocol/committee': [],
  'engine/protocol/deploy': [],
  'engine/protocol/settle': [],
  'engine/runtime/member': [],
  'app/_server/access': ['app/_server/api', 'app/_server/routing', 'app/_server/owners', 'app/_server/team'],
}
