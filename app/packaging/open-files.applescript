-- Passes double-clicked files to Muster as arguments. The applet lies in Muster.app/Contents/Applications.
-- If a window is open already, the new process hands the file over to it and ends.
on open chosenFiles
	set muster to POSIX path of (path to me) & "../../.."
	repeat with chosen in chosenFiles
		do shell script "open -n -a \"$(cd " & quoted form of muster & " && pwd)\" --args " & quoted form of POSIX path of chosen
	end repeat
end open
