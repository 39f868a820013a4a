// The package has no types for its dictionaries.
declare module 'opencc-js/dict/TSCharacters' {
  /** `Traditional Simplified` pairs, separated by `|`. */
  const pairs: string
  export default pairs
}

// Its own types import files without extensions, which do not resolve.
declare module 'opencc-js/t2cn' {
  export function Converter(options: { from: 'tw'; to: 'cn' }): (text: string) => string
}
declare module 'opencc-js/cn2t' {
  export function Converter(options: { from: 'cn'; to: 'tw' }): (text: string) => string
}
