/** By binary search, how many elements pass `test`, in a list where all of those come first. */
export function countLeading<T>(list: readonly T[], test: (one: T) => boolean): number {
  let [low, high] = [0, list.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if (test(list[middle] as T)) low = middle + 1
    else high = middle
  }
  return low
}
