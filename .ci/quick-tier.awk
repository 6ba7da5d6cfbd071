# Reads what go test -short -json has printed, and prints the last line of make test. It fails if the quick tier has lost the
# marker test, which guards the victims, or every test of a package.
BEGIN { FS = "\"" }

function field(name, k) {
	for (k = 2; k < NF; k += 2) if ($k == name) return $(k + 2)
}

/"Action":"(pass|skip)"/ && field("Test") ~ /^Test[^\/]*$/ {
	tested[field("Package")] += (field("Action") == "pass")
	count[field("Action")]++
	if (field("Test") == "TestMarkersAreFoundOnlyByWhoMayKnow" && field("Action") == "pass") marker = 1
}

END {
	if (!marker) lost = " the marker test;"
	for (name in tested) if (!tested[name]) lost = lost " every test of " name ";"
	if (lost) {
		print "make test must not skip" lost " move another test to the long tier"
		exit 1
	}
	printf "Passed. Left out: %d of %d Go tests (large counties, other programs) and the other browser tests; make test-all runs them.\n",
		count["skip"], count["skip"] + count["pass"]
}
