import type { CodeEntry } from '../kit/brick'

/** The error codes of Storage write. */
export const codes: Readonly<Record<string, CodeEntry>> = {
  unknown_place: {
    title: 'The URL has an unknown placeholder',
    cause: 'The object URL contains a {{name}} that Storage write does not support.',
    remedy: 'Use {{run}}, {{deployment}} or {{time}}.',
  },
  bad_object_name: {
    title: 'The object name is invalid',
    cause: 'The object URL contains a % that does not start a valid percent-encoded character.',
    remedy: 'Write a literal % as %25.',
  },
  secret_in_url: {
    title: 'The URL contains a secret',
    cause: 'Storage write does not substitute secrets in the URL of a service or a gateway. A gateway’s URL is shown in links.',
    remedy: 'Remove the secret from the URL, and enter the service’s key in its own setting.',
  },
  pin_replaced: {
    title: 'Each run unpins the previous content',
    cause:
      'A bucket pins only the content of its current objects, and all runs use the same object name. Each run therefore unpins the previous run’s upload.',
    remedy: 'Put {{run}} into the object’s name, so that every CID stays available.',
  },
  content_too_large: {
    title: 'The content is too large',
    cause: 'Storage write uploads at most 1 MB per run, and 256 KB to Pinata or Lighthouse.',
    remedy: 'Select only the part that you need to store.',
  },
}
