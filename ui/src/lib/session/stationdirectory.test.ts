import { expect, it } from 'vitest';
import type { Person, StationInfo } from '../api/api';
import { StationDirectory } from './stationdirectory';

const at = (id: string): string => `https://${id}.example`;
const station = (id: string, kind: string, township: string, url = at(id)) => ({ id, name: id, kind, township, url, alive: true, self: id === 'own' }) as StationInfo;

// With the villages of the township first, a phone on the mobile network waited five seconds for each before it tried a post.
it('a phone whose post is down tries its own village, then the other posts, and no box without https', () => {
  const known = new StationDirectory(at('own'));
  known.learn(at('own'), [
    station('own', 'police_post', 'east'),
    station('next', 'village', 'east'),
    station('plain', 'village', 'east', 'http://127.0.0.1:8080'),
    station('centre', 'county_centre', 'town'),
    station('home', 'village', 'east'),
  ]);
  expect(known.others({ home: 'home' } as Person, false)).toEqual([at('home'), at('centre'), at('next')]);
});
