// Runs before the program and is never transpiled, so any browser must be able to read it. The first test fails before
// Chrome 85 and Firefox 77, the second before Safari 14.
if (!''.replaceAll || !window.matchMedia('all').addEventListener) {
  document.getElementById('starting').hidden = true;
  document.getElementById('too-old').hidden = false;
}
